package io.github.multipaxos.seats;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.client.PaxosClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Runs on one instance, and reports once a second with its fencing token. */
@Component
class ReportJob implements LeaderTask {

  private final PaxosClient<Command, Reply, Change> client;
  private final int instance;

  ReportJob(PaxosClient<Command, Reply, Change> client, @Value("${paxos.id}") int instance) {
    this.client = client;
    this.instance = instance;
  }

  @Override
  public void run(Grant grant) throws Exception {
    while (client.exec(new Command.Report(grant.token(), instance)).get() instanceof Reply.Done) {
      Thread.sleep(1000);
    }
  }
}
