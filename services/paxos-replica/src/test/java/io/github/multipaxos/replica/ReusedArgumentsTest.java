package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReusedArgumentsTest {

  record Numbers(List<Integer> all) {}

  /** Answers with the first number. */
  static final class Echo extends RecordMachine<Long, Numbers, Integer> {
    Echo() {
      super(0L);
    }

    @Override
    public Integer apply(Numbers command, Moment at) {
      return command.all().get(0);
    }

    @Override
    public Integer query(Numbers query, Moment at) {
      return query.all().get(0);
    }
  }

  @Test
  void commandsAndQueriesKeepWhatTheyHadAtTheCall() throws IOException {
    try (var cluster = TestCluster.start(Echo::new);
        var server = ClientServer.builder(cluster.replica(1).endpoint()).port(0).start();
        var remote =
            RemoteClient.builder(new Echo().service())
                .seeds("127.0.0.1:" + server.port())
                .start()) {
      refillOneList(remote);
      refillOneList(cluster.replica(2).client());
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // it is never compared
  record Blob(byte[] bytes) {}

  record Blobs(Table<Integer, Blob> records, Table<Integer, byte[]> arrays) {}

  /** Changes the arrays that it has put and got. */
  static final class Careless extends TableMachine<Blobs, Blob, Blob> {
    @Override
    public Blob apply(Blob command, Moment at) {
      state().records().put(1, command);
      state().arrays().put(1, command.bytes());
      command.bytes()[0] = -1;
      state().records().get(1).bytes()[0] = -2;
      state().arrays().get(1)[0] = -3;
      return state().records().get(1);
    }
  }

  @Test
  void rowsShareNoArrayWithACommandOrAResult() throws IOException {
    try (var cluster = TestCluster.start(Careless::new)) {
      byte[] reused = {7};

      CompletableFuture<Blob> result = cluster.propose(new Blob(reused));
      reused[0] = -4;
      assertThat(result.join().bytes()).containsExactly(7);
      result.join().bytes()[0] = -5;

      for (int id = 1; id <= 3; id++) {
        Blobs state = cluster.replica(id).read(it -> it).join();
        assertThat(state.records().get(1).bytes()).containsExactly(7);
        assertThat(state.arrays().get(1)).containsExactly(7);
      }
    }
  }

  private static void refillOneList(PaxosClient<Numbers, Integer, ?> client) {
    List<Integer> expected = IntStream.range(0, 40).boxed().toList();
    List<Integer> reused = new ArrayList<>();
    List<CompletableFuture<Integer>> results = new ArrayList<>();
    List<CompletableFuture<Answer<Integer>>> answers = new ArrayList<>();
    for (int number : expected) {
      reused.add(number);
      results.add(client.exec(new Numbers(reused)));
      answers.add(client.query(new Numbers(reused)));
      reused.clear();
    }

    assertThat(results).map(CompletableFuture::join).isEqualTo(expected);
    assertThat(answers).map(it -> it.join().value()).isEqualTo(expected);
  }
}
