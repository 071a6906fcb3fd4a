package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateSampleTest {

  record Texts(List<String> all) {}

  record Names(Set<String> all) {}

  record SortedList(List<String> all) {
    SortedList {
      all = new ArrayList<>(all);
      Collections.sort(all);
    }
  }

  record SortedNames(Set<String> all) {
    SortedNames {
      all = new LinkedHashSet<>(new TreeSet<>(all));
    }
  }

  record Outer(Map<String, SortedList> lists, Optional<SortedNames> names, String absent) {}

  private static final CborState<Texts> TEXTS = CborState.of(Texts.class);
  private static final CborState<Names> NAMES = CborState.of(Names.class);
  private static final CborState<Outer> OUTERS = CborState.of(Outer.class);

  private static <S> byte[] bytesOf(CborState<S> type, S state) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    type.capture(state).writeTo(bytes);
    return bytes.toByteArray();
  }

  @Test
  void onlyTheOrderDigestDependsOnTheOrderWhicheverIsComputedFirst() {
    StateSample one = NAMES.sample(new Names(new LinkedHashSet<>(List.of("a", "b"))));
    StateSample other = NAMES.sample(new Names(new LinkedHashSet<>(List.of("b", "a"))));

    assertThat(one.digest()).isEqualTo(other.digest());
    assertThat(one.orderDigest()).isNotEqualTo(other.orderDigest());
  }

  @Test
  void namesTheComponentThatAConstructorWouldChange() {
    SortedList list = new SortedList(List.of("b"));
    Outer state = new Outer(Map.of("key", list), Optional.empty(), null);
    assertThat(OUTERS.sample(state).readBack()).isEmpty();

    list.all().add("a");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> OUTERS.sample(state).readBack())
        .withMessageContaining("a restore would change SortedList.all");
    assertThatIllegalArgumentException().isThrownBy(() -> bytesOf(OUTERS, state));
  }

  @Test
  void anotherDefinedOrderAfterARestoreFailsTheSnapshot() {
    SortedNames names = new SortedNames(Set.of("b"));
    Outer state = new Outer(Map.of(), Optional.of(names), null);

    names.all().add("a");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> bytesOf(OUTERS, state))
        .withMessageContaining("a restore would change the order of SortedNames.all");
  }

  @Test
  void anotherOrderOfAHashSetIsReportedAndFailsNoSnapshot() throws IOException {
    record Hashed(Set<Integer> all) {
      Hashed {
        all = new HashSet<>(all);
      }
    }
    CborState<Hashed> type = CborState.of(Hashed.class);
    Hashed state = new Hashed(Set.of());

    IntStream.range(0, 100).forEach(state.all()::add);
    state.all().retainAll(Set.of(1, 16));

    assertThat(type.sample(state).readBack())
        .get()
        .asString()
        .startsWith("Hashed.all has another order");
    assertThat(bytesOf(type, state)).isNotEmpty();
  }

  @Test
  void aStateStoresAnyText() throws IOException {
    Random random = new Random(1);
    char[] pieces = {'a', '\0', 'é', '€', '\uFFFD', '\uD83D', '\uDE00', '\uDBFF', '\uDFFF'};
    List<String> texts = new ArrayList<>();
    for (int length : random.ints(2_000, 0, 6).toArray()) {
      StringBuilder text = new StringBuilder();
      random.ints(length, 0, pieces.length).forEach(it -> text.append(pieces[it]));
      texts.add(text.toString());
    }
    texts.add("\uD83D".repeat(10_000));
    var in = new ByteArrayInputStream(concat(bytesOf(TEXTS, new Texts(texts)), 7));

    assertThat(TEXTS.restore(in).all()).isEqualTo(texts);
    assertThat(in.readAllBytes()).containsExactly(7);
  }

  private static byte[] concat(byte[] bytes, int last) {
    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
    longer[bytes.length] = (byte) last;
    return longer;
  }

  @RemovedComponents("all")
  @StoredName("Texts")
  record WithoutTexts() {}

  @Test
  void halfAPairIsTaggedWtf8ThatOnlyAStateHas() throws IOException {
    Texts half = new Texts(List.of("a\uD83D"));
    byte[] bytes = bytesOf(TEXTS, half);

    assertThat(HexFormat.of().formatHex(bytes)).endsWith("d90111" + "44" + "61eda0bd");
    assertThat(CborState.of(WithoutTexts.class).restore(new ByteArrayInputStream(bytes)))
        .isEqualTo(new WithoutTexts());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CborCodec.of(Texts.class).decode(ByteBuffer.wrap(bytes)));
    bytes[bytes.length - 1] = 'x';
    assertThatIOException()
        .isThrownBy(() -> TEXTS.restore(new ByteArrayInputStream(bytes)))
        .withMessageContaining("not valid WTF-8");
  }

  @StoredName("Texts")
  record DistinctTexts(Set<String> all) {}

  @Test
  void aRestoreDropsNoElement() throws IOException {
    byte[] bytes = bytesOf(TEXTS, new Texts(List.of("tea", "tea")));

    assertThatIOException()
        .isThrownBy(
            () -> CborState.of(DistinctTexts.class).restore(new ByteArrayInputStream(bytes)))
        .withMessageContaining("one would be lost");
  }

  record Two(Map<String, Long> first, Map<String, Long> second, Texts texts) {}

  @Test
  void adoptingCopiesOnlyWhatIsNewAndReadOnly() {
    CborState<Two> type = CborState.of(Two.class);
    Map<String, Long> mutable = new LinkedHashMap<>();
    Map<String, Long> earlier = Map.of("a", 1L);
    Two previous = new Two(mutable, earlier, new Texts(List.of()));

    Two kept = new Two(new LinkedHashMap<>(), earlier, previous.texts());
    Two view = new Two(mutable, Collections.unmodifiableMap(mutable), previous.texts());
    Two fixed =
        type.adopt(
            new Two(Collections.emptyMap(), Map.of("b", 2L), new Texts(List.of("a"))), previous);

    assertThat(type.adopt(kept, previous)).isSameAs(kept);
    assertThat(type.adopt(view, previous)).isSameAs(view);
    assertThat(List.of(fixed.first(), fixed.second())).hasOnlyElementsOfType(LinkedHashMap.class);
    assertThat(fixed.texts().all()).isInstanceOf(ArrayList.class).containsExactly("a");
  }

  record Days(Set<DayOfWeek> all) {}

  @Test
  void aReadOnlyCollectionThatIsSortedHasOneOrderEverywhere() {
    Set<String> sorted = new TreeSet<>(List.of("a", "b"));
    Days days = new Days(Collections.unmodifiableSet(EnumSet.allOf(DayOfWeek.class)));

    assertThat(NAMES.unordered(new Names(Collections.unmodifiableSet(sorted)), 100)).isEmpty();
    assertThat(CborState.of(Days.class).unordered(days, 100)).isEmpty();
    assertThat(NAMES.unordered(new Names(sorted), 100)).contains("Names.all");
  }

  @Test
  void anAdoptedCollectionCountsAsSharedOnlyOnceItIsChanged() {
    CborState<Two> type = CborState.of(Two.class);
    Two previous = new Two(new LinkedHashMap<>(), new LinkedHashMap<>(), new Texts(List.of()));
    Map<String, Long> adopted =
        type.adopt(new Two(Map.of("a", 1L), Map.of(), previous.texts()), previous).first();
    Two twice = new Two(adopted, adopted, previous.texts());
    assertThat(type.shared(twice, 100)).isEmpty();

    adopted.put("b", 2L);

    assertThat(type.shared(twice, 100)).contains("Two.second");
  }

  record Escaped(String text, List<String> tags) {
    Escaped {
      text = text.replace("&", "&amp;");
    }
  }

  record Team(List<String> tags, List<String> members) {
    Team {
      members = new ArrayList<>(members);
    }
  }

  @Test
  void aRecordWhoseConstructorCopiesOrAltersAComponentIsNotAdopted() {
    Escaped escaped = new Escaped("a&b", List.of("x"));
    Team team = new Team(List.of("x"), List.of());

    assertThat(CborState.of(Escaped.class).adopt(escaped, new Escaped("", List.of())))
        .isSameAs(escaped);
    assertThat(CborState.of(Team.class).adopt(team, new Team(List.of(), List.of()))).isSameAs(team);
  }
}
