import clusters from './en/clusters';
import config from './en/config';
import connect from './en/connect';
import model from './en/model';
import problems from './en/problems';
import rights from './en/rights';
import service from './en/service';
import shell from './en/shell';
import ui from './en/ui';

/** Words of the log-in and of the frame around every screen: part of the page, before its first paint. */
export const firstMessages = { clusters, config, connect, model, problems, rights, service, shell, ui };
