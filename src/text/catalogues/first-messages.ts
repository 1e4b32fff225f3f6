import clusters from './en/clusters.ts';
import config from './en/config.ts';
import connect from './en/connect.ts';
import model from './en/model.ts';
import problems from './en/problems.ts';
import rights from './en/rights.ts';
import service from './en/service.ts';
import shell from './en/shell.ts';
import ui from './en/ui.ts';

/** Words of the log-in and of the frame around every screen: part of the page, before its first paint. */
export const firstMessages = { clusters, config, connect, model, problems, rights, service, shell, ui };
