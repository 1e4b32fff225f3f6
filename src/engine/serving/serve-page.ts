import type { FromEngine, ToEngine } from '#engine/protocol.ts';
import type { Audience, SessionHolder } from '#engine/session/session-holder.ts';
import { OpServer, type Dispatch } from './op-server.ts';
import { WatchBoard } from './watch-board.ts';

/** The engine's side of one page. */
export interface ServedPage {
  readonly receive: (message: ToEngine) => void;
  /** Call when the page is gone. Actions that were already sent are still verified and recorded. */
  readonly close: () => void;
}

/** Where a page gets its rows: the session's holder, or a tenant's part of it. */
export type PageSource = Pick<SessionHolder, 'join' | 'adjustPolls' | 'fault' | 'polls'>;

/** Serves one page from a session that others may share. */
export function servePage(holder: PageSource, dispatch: Dispatch, post: (message: FromEngine) => void): ServedPage {
  const board = new WatchBoard(post);
  const page: Audience = { board, post, isVisible: true };
  const requests = new OpServer(dispatch, post, holder);
  const leave = holder.join(page);

  function handle(message: ToEngine): void {
    switch (message.type) {
      case 'req':
        requests.request(message);
        return;
      case 'abort':
        requests.abort(message.id);
        return;
      case 'credit':
        board.credit(message.n);
        return;
      case 'watch':
        board.watch(message.id, message.topic, message.filter);
        break;
      case 'unwatch':
        board.unwatch(message.id);
        break;
      case 'visible':
        page.isVisible = message.on;
        board.setVisible(message.on);
        break;
    }
    holder.adjustPolls();
  }

  return {
    receive(message) {
      try {
        handle(message);
      } catch (error) {
        holder.fault(error);
      }
    },
    close() {
      requests.stop();
      leave();
    },
  };
}
