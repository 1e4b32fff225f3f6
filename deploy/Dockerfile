# From the root of a clone: docker build --file deploy/Dockerfile --tag localhost/conclave:0.4.0 .
ARG BASE=node:26-slim

FROM $BASE AS build
WORKDIR /build
COPY . .
# A clone may be private to its owner.
RUN npm run build && rm -r dist/.vite && chmod -R a+rX dist dist-service package.json LICENSE && chmod a+x dist-service/conclave.js

FROM $BASE
COPY --from=build /build/package.json /build/LICENSE /opt/conclave/
COPY --from=build /build/dist /opt/conclave/dist
COPY --from=build /build/dist-service /opt/conclave/dist-service
RUN ln -s /opt/conclave/dist-service/conclave.js /usr/local/bin/conclave \
  && install -d -o 1000 -g 1000 -m 700 /var/lib/conclave

# Beyond loopback, the service refuses to start without a way to sign in.
ENV CONCLAVE_LISTEN=0.0.0.0 CONCLAVE_URL=http://localhost:4280 CONCLAVE_STATE=/var/lib/conclave CONCLAVE_WAIT_FOR_CLUSTER=true
VOLUME /var/lib/conclave
EXPOSE 4280
USER 1000:1000
ENTRYPOINT ["conclave"]
