package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.StoredName;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Uses the classes that Kotlin has compiled from {@code Jobs.kt}, with the bytes of Java's. */
class KotlinTest {

  private static final URLClassLoader JOBS =
      new URLClassLoader(
          new URL[] {KotlinTest.class.getResource("/kotlin/jobs.jar")},
          KotlinTest.class.getClassLoader());

  @StoredName("Job")
  record First(String job) {}

  @StoredName("Job")
  record Unseen(String task) {}

  @StoredName("Job")
  record Tagged(String job, List<@Nullable String> tags, Outcome last) {}

  @StoredName("Job")
  record Undeclared(String job, String note, Outcome last) {}

  sealed interface Outcome {}

  record Done(Command value) implements Outcome {}

  sealed interface Command {}

  record Clear() implements Command {}

  @AfterAll
  static void close() throws IOException {
    JOBS.close();
  }

  private static Codec<Object> codec(String name) throws ClassNotFoundException {
    return CborCodec.ofType(JOBS.loadClass("jobs." + name));
  }

  private static byte[] bytes(Object value) {
    return CborCodec.ofType(value.getClass()).withNulls().encode(value);
  }

  private static Object inKotlin(Object value) throws ClassNotFoundException {
    return codec("Command").decode(ByteBuffer.wrap(bytes(value)));
  }

  @Test
  void usesStoredNamesDefaultsAndQuestionMarks() throws Exception {
    Object job = inKotlin(new First("a"));

    assertThat(job).hasToString("Job(task=a, priority=5, note=null, tags=[], last=null)");
    assertThat(codec("Command").encode(job)).isEqualTo(bytes(new First("a")));
  }

  @Test
  void storesObjectsGenericTypesAndNullElements() throws Exception {
    Tagged tagged = new Tagged("a", Arrays.asList("b", null), new Done(new Clear()));

    assertThat(inKotlin(tagged).toString()).endsWith("tags=[b, null], last=Done(value=Clear))");
    assertThat(codec("Command").encode(inKotlin(tagged))).isEqualTo(bytes(tagged));
    assertThat(inKotlin(new Clear())).isSameAs(inKotlin(new Clear()));
  }

  /** They saw neither the annotations nor the question marks. */
  @Test
  void readsAndWritesWhatEarlierReleasesDid() throws Exception {
    assertThat(inKotlin(new Unseen("a")).toString()).startsWith("Job(task=a,");
    assertThat(codec("Command").withNulls().encode(inKotlin(new First("a"))))
        .isEqualTo(bytes(new Undeclared("a", null, null)));
  }

  @Test
  void announcesTheNameThatEarlierReleasesHaveStored() throws Exception {
    Set<String> names = codec("Command").names();
    ByteBuffer command = ByteBuffer.wrap(bytes(new First("a")));

    assertThat(names)
        .contains(
            "optional Job java:String task",
            "optional Job java:String job",
            "alias-of-required Job task job");
    assertThat(CborCodec.of(First.class).names()).noneMatch(it -> it.startsWith("alias"));
    assertThat(codec("Command").checkAgainst(names).apply(command)).isEmpty();
  }

  @Test
  void refusesANullWithoutAQuestionMark() {
    assertThatThrownBy(() -> inKotlin(new First(null))).hasMessageContaining("found null");
  }

  @Test
  void tellsADataClassWhatItLacks() {
    assertThatThrownBy(() -> codec("Plain")).hasMessageContaining("@JvmRecord");
  }
}
