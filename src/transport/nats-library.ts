/**
 * What we use of the client library. Loading the whole package on demand would keep the bundler from dropping
 * the rest.
 */
export {
  connect,
  headers,
  jwtAuthenticator,
  MsgHdrsImpl,
  NatsError,
  nkeyAuthenticator,
  nkeys,
  nuid,
  tokenAuthenticator,
  usernamePasswordAuthenticator,
} from 'nats.ws';
