package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link TestCluster} and a new cluster in production treat requests alike (rule RL6). */
class LikeProductionTest {

  record State(Table<String, String> mails) {}

  sealed interface Request {}

  record Register(String name, String mail) implements Request, Command<Users, Boolean> {
    @Override
    public Boolean applyTo(Users users, Moment at) {
      return users.state().mails().put(name, mail) == null;
    }
  }

  record User(String mail) {}

  record Find(String name) implements Request, Query<State, User> {
    @Override
    public User readFrom(State state, Moment at) {
      return new User(name == null ? "anybody" : state.mails().get(name));
    }
  }

  /** Returns a list with an element of the wrong type. */
  record Mails() implements Request, Query<State, List<String>> {
    @Override
    @SuppressWarnings("unchecked") // the mistake is the subject of a test
    public List<String> readFrom(State state, Moment at) {
      return (List<String>) (List<?>) List.of(1);
    }
  }

  static class Users extends TableMachine<State, Request, Object> {
    Users(IntPredicate isUnique) {
      declareIndex(
          State::mails, Index.of("mail", String.class, (String it) -> it).uniqueWhen(isUnique));
    }

    Users() {
      this(version -> version >= 2);
    }

    @Override
    public int newestCommandVersion() {
      return 3;
    }
  }

  @Test
  void aQueryOrResultThatCannotBeEncodedFailsInATest() {
    try (var cluster = TestCluster.start(Users::new)) {
      var client = cluster.replica(1).client();
      client.call(new Register("ann", "a@b")).join();

      assertThatThrownBy(() -> client.call(new Find(null)).join())
          .hasCauseInstanceOf(RefusedException.class)
          .hasMessageContaining("name");
      assertThatThrownBy(client.call(new Mails())::join)
          .hasCauseInstanceOf(RefusedException.class)
          .hasMessageContaining("Cannot cast java.lang.Integer");
      assertThat(client.call(new Find("ann")).join()).isEqualTo(new User("a@b"));
    }
  }

  @Test
  void anEmbeddedQueryInProductionNeedsNoEncoding(@TempDir Path root) {
    try (Production production = new Production(root, 1, Users::new)) {
      var client = production.member(1).client();

      assertThat(client.call(new Find(null)).join()).isEqualTo(new User("anybody"));
    }
  }

  @Test
  void aNewClusterEnforcesAnIndexThatIsUniqueFromALaterVersionOn(@TempDir Path root) {
    try (Production production = new Production(root, 3, Users::new)) {
      production.send(new Register("ann", "family")).join();

      assertThatThrownBy(production.send(new Register("bob", "family"))::join)
          .hasCauseInstanceOf(RefusedException.class);
    }
  }

  @Test
  void aTestMayStillBeginAtAnEarlierVersion() {
    try (var cluster = TestCluster.start(Users::new, 1)) {
      cluster.propose(new Register("ann", "family")).join();

      assertThat(cluster.propose(new Register("bob", "family")).join()).isEqualTo(true);
    }
  }

  @Test
  void onlyAUniquenessThatDependsOnTheVersionRaisesTheFoundingVersion() {
    assertThat(new Users(version -> version == 2).foundingCommandVersion()).isEqualTo(3);
    assertThat(new Users(version -> true).foundingCommandVersion()).isEqualTo(1);
    assertThat(new Users(version -> version >= 4).foundingCommandVersion()).isEqualTo(1);
  }
}
