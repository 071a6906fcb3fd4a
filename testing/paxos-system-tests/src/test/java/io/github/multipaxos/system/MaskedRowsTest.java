package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No path that shows rows reveals a {@link Masked} component (rule SV13). */
@SuppressWarnings("SameNameButDifferent") // Two releases have the same record.
class MaskedRowsTest {
  private static final String SECRET = "hunter2";
  private static final Map<String, Object> DEVELOPMENT = Map.of("development", true);

  private static RowMember<String, Long> member;

  record Key(String tenant, @Masked @StoredName("token") String secret) {}

  record Pin(@Masked int pin, String label) {}

  record Spare(
      @Masked Optional<String> code,
      @Masked @DefaultValue("hunter2") String word,
      @Masked List<String> all) {}

  /** Is stored as one text. */
  record Login(String user, @Masked String password) {}

  sealed interface Proof {}

  record Password(@Masked String text) implements Proof {}

  record Converted(@Masked String text) implements Proof {}

  record Chain(Key key, Optional<Chain> next) {}

  record Deep(List<Proof> proofs, Map<String, Key> byName, Chain chain, Login login) {}

  record Pins(Set<Pin> set, Map<Pin, Integer> map, List<Pin> list) {}

  record User(String tenant, int age, Optional<String> team, @Masked int pin) {}

  record Both(String tenant, int number) {}

  record State(
      Table<Long, User> users,
      Table<Long, Key> keys,
      Table<Long, Deep> deep,
      Table<Long, Pins> pins,
      Table<Long, Spare> spares,
      Table<Long, Login> logins,
      Cell<Key> root,
      @Masked Table<String, Long> bySecret) {}

  static final class Vault extends TableMachine<State, String, Long> {
    Vault() {
      declareIndex(State::keys, Index.of("secret", String.class, Key::secret));
      declareIndex(State::users, Index.of("tenant", String.class, User::tenant));
      declareIndex(State::users, Index.of("team", String.class, it -> it.team().orElse(null)));
      declareIndex(State::users, Index.of("both", Both.class, it -> new Both(it.tenant, it.age)));
      declareIndex(State::users, Index.of("mixed", Both.class, it -> new Both(it.tenant, it.pin)));
      declareIndex(
          State::users, Index.of("partial", String.class, it -> it.pin > 7 ? null : it.tenant));
      declareIndex(
          State::users, Index.of("rare", Integer.class, it -> it.age == 2 ? it.pin : it.age));
    }

    record Plain(String text) {}

    @Override
    protected List<Converter<?>> converters() {
      return List.of(
          Converter.of(Login.class, String.class, Login::password, it -> new Login("ann", it)),
          Converter.of(
              Converted.class,
              Plain.class,
              it -> new Plain(it.text()),
              it -> new Converted(it.text())));
    }

    @Override
    public Long apply(String command, Moment at) {
      Key key = new Key("acme", SECRET);
      Login login = new Login("ann", SECRET);
      Chain chain = new Chain(key, Optional.of(new Chain(key, Optional.empty())));
      state().users().put(1L, new User("acme", 1, Optional.of("red"), 7));
      state().users().put(2L, new User("beta", 2, Optional.empty(), 8));
      state().users().put(3L, new User("acme", 3, Optional.empty(), 7));
      state().keys().put(1L, key);
      state()
          .deep()
          .put(
              1L,
              new Deep(
                  List.of(new Password(SECRET), new Converted(SECRET)),
                  Map.of("a", key),
                  chain,
                  login));
      state().pins().put(1L, pins(1, 2));
      state().pins().put(2L, pins(2, 1));
      state().spares().put(1L, new Spare(Optional.empty(), SECRET, List.of()));
      state().spares().put(2L, new Spare(Optional.of(SECRET), "other", List.of(SECRET)));
      state().logins().put(1L, login);
      state().root().set(key);
      state().bySecret().put(SECRET, 1L);
      return 0L;
    }

    private static Pins pins(int ofB, int ofA) {
      Pin b = new Pin(ofB, "b");
      Pin a = new Pin(ofA, "a");
      return new Pins(Set.of(b, a), Map.of(b, 1, a, 2), List.of(b, a));
    }
  }

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    member = new RowMember<>(new Vault(), data, DEVELOPMENT);
    member.replica.propose("fill", Duration.ofMinutes(1)).join();
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  @Test
  void everyPathAndFormatHidesASecretAtAnyDepth() throws IOException {
    for (String table : List.of("keys", "deep", "spares", "logins", "root")) {
      for (String path : List.of("/rows?", table.equals("root") ? "/row?" : "/row?key=1&")) {
        String request = "GET /tables/" + table + path;
        assertThat(
                List.of(
                    member.http(request),
                    member.http(request, "Accept: text/plain"),
                    member.http(request + "format=plain"),
                    member.http(request + "format=csv")))
            .allSatisfy(
                it ->
                    assertThat(it)
                        .startsWith("HTTP/1.1 200")
                        .contains("***")
                        .doesNotContain(SECRET));
      }
    }
    assertThat(member.paxos("get", "keys", "1"))
        .containsExactly("{'table':'keys','key':1,'value':{'tenant':'acme','secret':'***'}}")
        .isEqualTo(member.paxos("get", "keys", "1", "--format=plain"));
    assertThat(member.paxos("tables"))
        .anyMatch(it -> it.contains("Key(String tenant, @Masked String secret)"));
  }

  @Test
  void rowsThatDifferOnlyInSecretsLookTheSame() throws IOException {
    for (String table : List.of("spares", "pins")) {
      for (String format : List.of("", "&format=plain", "&format=csv")) {
        String request = "GET /tables/" + table + "/row?key=";
        String first = member.http(request + 1 + format).split("\r\n\r\n", 2)[1];
        String second = member.http(request + 2 + format).split("\r\n\r\n", 2)[1];
        assertThat(second.replaceFirst("2", "1")).contains("***").isEqualTo(first);
      }
    }
    assertThat(member.paxos("get", "pins", "1").get(0))
        .as("a list keeps its order")
        .containsPattern("'list':.*'b'.*'a'");
  }

  @Test
  void refusesAnIndexAndAWholeMaskedTableWhateverIsGuessed() {
    for (String guess : List.of("--prefix=hun", "--prefix=x", "--from=a", "--reverse", "--count")) {
      assertThat(member.failure(64, "scan", "keys", "--index=secret", guess))
          .contains("which this index could reveal");
      assertThat(member.failure(64, "scan", "bySecret", guess)).contains("@Masked as a whole");
    }
    assertThat(member.failure(64, "get", "bySecret", SECRET))
        .isEqualTo(member.failure(64, "get", "bySecret", "x"));
  }

  @Test
  void readsAnIndexOnlyIfItIsMadeOfShownComponents() {
    assertThat(member.paxos("scan", "users", "--index=tenant", "--prefix=acme"))
        .hasSize(2)
        .allMatch(it -> it.contains("'pin':'***'"));
    assertThat(member.paxos("scan", "users", "--index=team")).hasSize(1);
    assertThat(member.paxos("scan", "users", "--index=both", "--prefix=[\"acme\",3]")).hasSize(1);
    for (String index : List.of("mixed", "partial", "rare")) {
      assertThat(member.failure(64, "scan", "users", "--count", "--index", index))
          .contains("which this index could reveal");
    }
  }

  @Test
  void aBackupKeepsTheValue(@TempDir Path directory) {
    Path backup = directory.resolve("vault.backup");
    member.replica.node().backup(backup).join();

    assertThat(member.paxos("export", backup.toString()))
        .anyMatch(it -> it.contains("'token':'hunter2'"));
  }

  record Outer(long id, Key key) {}

  record InKey(Table<Outer, Long> table) {}

  record InDeadlines(Deadlines<Key> ends) {}

  abstract static class Idle<S> extends TableMachine<S, String, Long> {
    @Override
    public Long apply(String command, Moment at) {
      return 0L;
    }
  }

  @Test
  void aSecretInAKeyFailsTheStart() {
    assertThatThrownBy(() -> TestCluster.start(() -> new Idle<InKey>() {}).close())
        .hasMessageContaining("InKey.table: its key Outer has a @Masked component");
    assertThatThrownBy(() -> TestCluster.start(() -> new Idle<InDeadlines>() {}).close())
        .hasMessageContaining("InDeadlines.ends: its key Key has a @Masked component");
  }

  static final class Before extends TableMachine<Before.State, String, Before.Key> {
    record Key(String token, Set<String> scopes) {}

    record State(Table<Long, Key> keys) {}

    @Override
    public Key apply(String command, Moment at) {
      return state().keys().computeIfAbsent(1L, any -> new Key(command, Set.of("read")));
    }
  }

  static final class After extends TableMachine<After.State, String, After.Key> {
    record Key(@Masked String token, @Masked Set<String> scopes) {}

    record State(Table<Long, Key> keys) {}

    @Override
    public Key apply(String command, Moment at) {
      return state().keys().computeIfAbsent(1L, any -> new Key(command, Set.of("read")));
    }
  }

  @Test
  void addingTheAnnotationIsAHarmlessRelease(@TempDir Path releases) throws IOException {
    try (var cluster = TestCluster.start(Before::new)) {
      cluster.propose(SECRET).join();
      cluster.saveRelease(releases.resolve("1.release"));
    }
    assertThat(TestCluster.checkReleases(releases, After::new)).isEmpty();

    Before before = new Before();
    After after = new After();
    before.apply(SECRET, new Moment(1, 0));
    after.apply(SECRET, new Moment(1, 0));
    assertThat(after.digest()).isEqualTo(before.digest());
    assertThat(bytesOf(after)).as("a snapshot, with its names").isEqualTo(bytesOf(before));
  }

  private static byte[] bytesOf(TableMachine<?, ?, ?> machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  /** Its constructor quotes what it refuses. */
  static final class Strict extends Idle<Strict.State> {
    record Key(@Masked String token, Set<String> scopes) {
      Key {
        token = Long.toString(Long.parseLong(token));
      }
    }

    record State(Table<Long, Key> keys) {}
  }

  @Test
  void theReasonOfAFailedRestoreQuotesNoSecret(@TempDir Path data) throws IOException {
    try (var earlier = new RowMember<>(new Before(), data, DEVELOPMENT)) {
      earlier.replica.propose(SECRET, Duration.ofMinutes(1)).join();
      earlier.replica.node().snapshot().join();
    }

    assertThatThrownBy(() -> new RowMember<>(new Strict(), data, DEVELOPMENT).close())
        .hasMessageContaining("NumberFormatException: ***")
        .hasMessageNotContaining(SECRET);
  }

  static final class ByToken extends TableMachine<ByToken.State, String, Boolean> {
    record State(Table<String, String> uses) {}

    @Override
    public Boolean apply(String token, Moment at) {
      return state().uses().put(token, token) == null;
    }
  }

  static final class ByHiddenToken extends Idle<ByHiddenToken.State> {
    record State(@Masked Table<String, Long> uses) {}
  }

  @Test
  void aFailedRestoreQuotesNoKeyOfAMaskedTable() throws IOException {
    ByToken earlier = new ByToken();
    earlier.apply(SECRET, new Moment(1, 0));
    var snapshot = new ByteArrayInputStream(bytesOf(earlier));

    assertThatThrownBy(() -> new ByHiddenToken().restore(snapshot))
        .hasMessageContaining("in the row *** of State.uses")
        .hasMessageNotContaining(SECRET);
  }
}
