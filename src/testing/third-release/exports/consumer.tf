resource "jetstream_consumer" "ORDERS_packer" {
  stream_id       = "ORDERS"
  durable_name    = "packer"
  deliver_all     = true
  ack_wait        = 0
  max_ack_pending = 0
  replay_policy   = "instant"
  ack_policy      = "explicit"
}