package io.github.multipaxos.commit;

class RemoteOutageTest extends OutageScenarios {

  RemoteOutageTest() {
    super(LockCluster.Mode.REMOTE);
  }
}
