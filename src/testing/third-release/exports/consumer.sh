nats consumer add ORDERS packer --defaults \
  --pull \
  --deliver=all \
  --replay=instant \
  --ack=explicit