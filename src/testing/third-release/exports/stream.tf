resource "jetstream_stream" "NEXT" {
  name             = "NEXT"
  description      = "Of next week"
  subjects         = ["next.>"]
  retention        = "limits"
  storage          = "file"
  replicas         = 3
  max_age          = 129600
  max_bytes        = 1073741824
  discard          = "old"
  allow_direct     = false
  duplicate_window = 120
}