nats stream add NEXT --defaults \
  '--description=Of next week' \
  '--subjects=next.>' \
  --replicas=3 \
  --max-age=36h \
  --max-bytes=1G \
  --no-allow-direct