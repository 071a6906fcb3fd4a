package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

// Two releases have the same names, and the codec finds records by reflection.
@SuppressWarnings({"SameNameButDifferent", "UnusedNestedClass"})
class ForeignTypesTest {

  private sealed interface Old {
    enum Size {
      SMALL
    }

    record Item(Size size) {}

    @RemovedComponents("legacy")
    record Order(String id, int count, List<Item> items, Map<Size, Item> bySize) implements Old {}

    record Batch(List<Old> commands) implements Old {}

    record Rename(String from, String reason) implements Old {}
  }

  private sealed interface New {
    enum Size {
      SMALL,
      @StoredName("very large")
      LARGE
    }

    /** Renamed, which the bytes do not show. */
    record Article(Size size, @DefaultValue("0") int grams) {}

    record Order(
        String id,
        long count,
        List<Article> items,
        Map<Size, Article> bySize,
        Optional<String> note,
        Optional<String> legacy)
        implements New {}

    record Batch(List<New> commands) implements New {}

    record Rename(String from, Optional<String> reason) implements New {}

    record Refund() implements New {}
  }

  private static final New.Article SMALL = new New.Article(New.Size.SMALL, 0);

  private static New order(long count, New.Article item, New.Size key, Optional<String> note) {
    return new New.Order(
        "a", count, List.of(SMALL, item), Map.of(key, SMALL), note, Optional.of("x"));
  }

  /** Returns the verdict of the check, after comparing it with what the old release does. */
  private static Optional<String> unreadable(New command) {
    Codec<New> codec = CborCodec.of(New.class);
    Codec<Old> old = CborCodec.of(Old.class);
    byte[] bytes = codec.encode(command);
    Optional<String> verdict = codec.checkAgainst(old.names()).apply(ByteBuffer.wrap(bytes));
    Throwable failure = catchThrowable(() -> old.decode(ByteBuffer.wrap(bytes)));
    assertThat(verdict.isPresent()).as("%s, %s", verdict, failure).isEqualTo(failure != null);
    return verdict;
  }

  @Test
  void passesWhatUsesNothingNew() {
    New order = order(1, SMALL, New.Size.SMALL, Optional.empty());

    assertThat(unreadable(order)).isEmpty();
    assertThat(unreadable(new New.Batch(List.of(order, new New.Batch(List.of(order)))))).isEmpty();
    assertThat(unreadable(new New.Rename("a", Optional.of("b")))).isEmpty();
  }

  @Test
  void namesANewRecordAtAnyDepth() {
    assertThat(unreadable(new New.Refund())).contains("the type Refund of Old");
    assertThat(unreadable(new New.Batch(List.of(new New.Refund()))))
        .get()
        .asString()
        .contains("Refund");
  }

  @Test
  void namesANewComponent() {
    assertThat(unreadable(order(1, SMALL, New.Size.SMALL, Optional.of("gift"))))
        .contains("the component Order.note");
    assertThat(
            unreadable(
                order(1, new New.Article(New.Size.SMALL, 5), New.Size.SMALL, Optional.empty())))
        .contains("the component Item.grams");
  }

  @Test
  void namesANewConstant() {
    assertThat(unreadable(order(1, SMALL, New.Size.LARGE, Optional.empty())))
        .contains("the constant Size.very large");
  }

  @Test
  void namesAValueBeyondTheEarlierTypeWithoutShowingIt() {
    assertThat(unreadable(order(1L << 40, SMALL, New.Size.SMALL, Optional.empty())))
        .contains("this value of Order.count as Integer");
  }

  @Test
  void namesAComponentThatTheOtherReleaseRequires() {
    assertThat(unreadable(new New.Rename("a", Optional.empty())))
        .contains("Rename without a value for the component reason");
  }

  @Test
  void passesEverythingForTheNamesOfAnotherCodec() {
    Codec<New> codec = CborCodec.of(New.class);
    ByteBuffer bytes = ByteBuffer.wrap(codec.encode(new New.Refund()));

    assertThat(codec.checkAgainst(Set.of("Refund", "list of things and more")).apply(bytes))
        .isEmpty();
  }

  /** Members of other releases read these texts. */
  @Test
  void announcesTheseTexts() {
    assertThat(CborCodec.of(Old.Order.class).names())
        .containsExactlyInAnyOrder(
            "root Order",
            "meanings",
            "meaning-form Order#2 List items",
            "meaning-form Order#2 Map bySize",
            "meaning-absent Order#2 empty items",
            "meaning-absent Order#2 empty bySize",
            "sealed Order",
            "variant Order Order#2 Order",
            "record Order#2",
            "required Order#2 java:String id",
            "required Order#2 java:Integer count",
            "optional Order#2 [Item] items",
            "optional Order#2 {Size=Item} bySize",
            "optional Order#2 - legacy",
            "list [Item] Item",
            "map {Size=Item} Size Item",
            "record Item",
            "required Item Size size",
            "enum Size",
            "constant Size - SMALL");
  }
}
