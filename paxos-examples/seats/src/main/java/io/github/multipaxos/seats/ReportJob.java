package io.github.multipaxos.seats;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.host.PaxosHost;
import org.springframework.stereotype.Component;

/** Runs on one instance, and reports once a second with its fencing token. */
@Component
class ReportJob implements LeaderTask {

  private final PaxosClient<Seats.Request, Reply, Change> client;
  private final int instance;

  ReportJob(PaxosClient<Seats.Request, Reply, Change> client, PaxosHost host) {
    this.client = client;
    this.instance = host.id();
  }

  @Override
  public void run(Grant grant) throws Exception {
    while (client.call(new Seats.Report(grant.token(), instance)).get() instanceof Reply.Done) {
      Thread.sleep(1000);
    }
  }
}
