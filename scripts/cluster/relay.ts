import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { pipeSlowly, type LineSpeed } from './slow-line.ts';

/**
 * Forwards connections to another port on 127.0.0.1 while open. Like the servers, it does not keep this process alive.
 */
export class Relay {
  /** The listening port. */
  readonly port: Promise<number>;
  /** Both ends of each connection. */
  #sockets = new Set<Socket>();
  /** The direction of the data written to each. */
  #directions = new WeakMap<Socket, 'forward' | 'back'>();
  #isOpen = true;
  #listener;
  #target;
  #speed;

  /** @param speed makes it a slow link */
  constructor(target: number, speed?: () => LineSpeed) {
    this.#speed = speed;
    this.#target = target;
    this.#listener = createServer({ noDelay: true }, (near) => this.#pass(near)).unref();
    this.port = once(this.#listener.listen(0, '127.0.0.1'), 'listening').then(
      () => (this.#listener.address() as AddressInfo).port,
    );
  }

  /** Closes all connections, and closes new ones immediately until `open` is called. */
  shut(): void {
    this.#isOpen = false;
    for (const socket of this.#sockets) socket.destroy();
  }

  open(): void {
    this.#isOpen = true;
  }

  /**
   * Holds back, or releases, the data that the current connections carry in one direction. They stay open.
   * @param direction `forward`: to the target
   */
  hold(direction: 'forward' | 'back', isHeld: boolean): void {
    for (const socket of this.#sockets) {
      if (this.#directions.get(socket) !== direction) continue;
      if (!isHeld) socket.uncork();
      else if (socket.writableCorked === 0) socket.cork();
    }
  }

  /** Closes all connections and sends new ones to another target, like a port forward that is re-created. */
  leadTo(target: number): void {
    this.#target = target;
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Closes the relay permanently. */
  async close(): Promise<void> {
    await this.port;
    this.shut();
    await new Promise((resolve) => this.#listener.close(resolve));
  }

  #pass(near: Socket) {
    if (!this.#isOpen) {
      near.destroy();
      return;
    }
    const far = connect({ host: '127.0.0.1', port: this.#target, noDelay: true });
    this.#directions.set(far, 'forward').set(near, 'back');
    if (this.#speed === undefined) near.pipe(far).pipe(near);
    else {
      pipeSlowly(near, far, this.#speed);
      pipeSlowly(far, near, this.#speed);
    }
    this.#endWith(near, far);
    this.#endWith(far, near);
  }

  #endWith(socket: Socket, other: Socket) {
    this.#sockets.add(socket.unref());
    socket.on('error', () => {}); // the close event that follows ends the other side
    socket.on('close', () => {
      this.#sockets.delete(socket);
      other.destroy();
    });
  }
}
