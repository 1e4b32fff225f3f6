// @ts-check
import { connect, createServer } from 'node:net';
import { pipeSlowly } from './slow-line.mjs';

/**
 * Forwards connections to another port on 127.0.0.1 while open. Like the servers, it does not keep this process alive.
 */
export class Relay {
  /** @type {Set<import('node:net').Socket>} both ends of each connection */
  #sockets = new Set();
  /** @type {WeakMap<import('node:net').Socket, 'forward' | 'back'>} the direction of the data written to each */
  #directions = new WeakMap();
  #isOpen = true;
  #listener;
  #target;
  #speed;

  /**
   * @param {number} target
   * @param {() => import('./slow-line.mjs').LineSpeed} [speed] makes it a slow link
   */
  constructor(target, speed) {
    this.#speed = speed;
    this.#target = target;
    this.#listener = createServer({ noDelay: true }, (near) => this.#pass(near)).unref();
    /** @type {Promise<number>} the listening port */
    this.port = new Promise((resolve, reject) => {
      this.#listener.once('error', reject).listen(0, '127.0.0.1', () => {
        const address = this.#listener.address();
        if (address !== null && typeof address === 'object') resolve(address.port);
      });
    });
  }

  /** Closes all connections, and closes new ones immediately until `open` is called. */
  shut() {
    this.#isOpen = false;
    for (const socket of this.#sockets) socket.destroy();
  }

  open() {
    this.#isOpen = true;
  }

  /**
   * Holds back, or releases, the data that the current connections carry in one direction. They stay open.
   * @param {'forward' | 'back'} direction `forward`: to the target
   * @param {boolean} isHeld
   */
  hold(direction, isHeld) {
    for (const socket of this.#sockets) {
      if (this.#directions.get(socket) !== direction) continue;
      if (!isHeld) socket.uncork();
      else if (socket.writableCorked === 0) socket.cork();
    }
  }

  /**
   * Closes all connections and sends new ones to another target, like a port forward that is re-created.
   * @param {number} target
   */
  leadTo(target) {
    this.#target = target;
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Closes the relay permanently. */
  async close() {
    await this.port;
    this.shut();
    await new Promise((resolve) => this.#listener.close(resolve));
  }

  /** @param {import('node:net').Socket} near */
  #pass(near) {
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

  /**
   * @param {import('node:net').Socket} socket
   * @param {import('node:net').Socket} other
   */
  #endWith(socket, other) {
    this.#sockets.add(socket.unref());
    socket.on('error', () => {}); // the close event that follows ends the other side
    socket.on('close', () => {
      this.#sockets.delete(socket);
      other.destroy();
    });
  }
}
