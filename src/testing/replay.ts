import { accountId, domainName, streamKey, streamName } from '../domain/base/ids';
import { assemble } from '../domain/cluster/assembly/assemble';
import { advanceModel, initialModelState, type AssembledModelState } from '../domain/cluster/assembly/model-state';
import { emptyFacts, type ClusterFacts } from '../domain/cluster/facts/facts';
import { observe } from '../domain/cluster/facts/observe';
import { emptyInventory, type Inventory } from '../domain/cluster/inventory/inventory';
import type { ClusterModel, StreamModel } from '../domain/cluster/model/cluster-model';
import type { Observation } from '../domain/replies/observation';
import { at, live } from './builders';

export function fold(observations: readonly Observation[], facts: ClusterFacts = emptyFacts()): ClusterFacts {
  return observations.reduce(observe, facts);
}

/** Builds a model from scratch from observations, with a live connection. */
export function modelOf(
  observations: readonly Observation[],
  ms: number,
  inventory: Inventory = emptyInventory(),
): ClusterModel {
  return assemble(fold([live(), ...observations]), inventory, null, at(ms));
}

export function streamIn(model: ClusterModel, name: string, domain = '', account = 'APP'): StreamModel | undefined {
  return model.streams.get(streamKey(domainName(domain), accountId(account), streamName(name)));
}

/** Replays as the engine does, alternating between taking in observations and building a model. */
export class Replay {
  private facts = fold([live()]);
  picture: AssembledModelState;

  constructor(inventory: Inventory = emptyInventory()) {
    this.picture = advanceModel(initialModelState(inventory), this.facts, at(-1));
  }

  then(ms: number, ...observations: readonly (readonly Observation[])[]): ClusterModel {
    this.facts = fold(observations.flat(), this.facts);
    this.picture = advanceModel(this.picture, this.facts, at(ms));
    return this.picture.model;
  }

  get model(): ClusterModel {
    return this.picture.model;
  }

  stream(name: string, domain = '', account = 'APP'): StreamModel | undefined {
    return streamIn(this.model, name, domain, account);
  }
}
