package io.github.multipaxos.node.state.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.node.state.names.RowWalk.Kind;
import io.github.multipaxos.node.state.names.RowWalk.Node;
import io.github.multipaxos.node.state.names.TypeGraph.Composite;
import io.github.multipaxos.wrapper.ComponentSums;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The components of a table's rows, at any depth, each of which has a sum of its own (rule RL4).
 * The shape follows from the names of the state, so it is known for every member. Two releases give
 * a component the same id only if equal values give it equal sums. Ids are stored and compared
 * between releases of the library, so they must keep their meaning.
 */
public final class RowShape {

  /** Each write copies the sums of its table, and a census stores them all. */
  private static final int MAX_PARTS = 512;

  private static final Comparator<Node> AS_STORED =
      Comparator.<Node>comparingInt(it -> it.name().length)
          .thenComparing(Node::name, Arrays::compareUnsigned);

  /** A component, with a name like {@code accounts.address.zip}. */
  public record Part(int id, String name) {}

  /** The way from a row to a value. The text has all that decides the sum of that value. */
  private record Path(String text, String shown, int depthLeft) {
    Path to(String step, String name) {
      return new Path(text + "/" + step, name.isEmpty() ? shown : shown + "." + name, depthLeft);
    }

    Path deeper() {
      return new Path(text, shown, depthLeft - 1);
    }
  }

  private final TypeGraph types;
  private final List<Part> parts = new ArrayList<>();
  private final Node root;
  private boolean isCut;

  private RowShape(TypeGraph types, String label, Path path) {
    this.types = types;
    root = add(label, path, "", null);
  }

  /**
   * Returns the deepest shape of a type that has few enough components.
   *
   * @param version the version that the application has chosen for its digest
   */
  static RowShape of(TypeGraph types, String table, String label, int version) {
    String text = version + " " + table;
    // The library's own tables have the same types in every release.
    int depth = table.startsWith("paxos:") ? 0 : 1;
    RowShape shape = new RowShape(types, label, new Path(text, table, depth));
    while (depth > 0 && shape.isCut) {
      RowShape deeper = new RowShape(types, label, new Path(text, table, ++depth));
      if (deeper.parts.size() > MAX_PARTS) {
        break;
      }
      shape = deeper;
    }
    return shape;
  }

  /** Returns the components, by their positions in the sums. */
  public List<Part> parts() {
    return parts;
  }

  /** Returns the sums of no rows; empty if a row has no components, so that its hash serves. */
  public Optional<ComponentSums> noSums() {
    return root.kind() == Kind.WHOLE
        ? Optional.empty()
        : Optional.of(RowWalk.none(root, parts.size()));
  }

  private Node add(String label, Path path, String name, byte @Nullable [] absent) {
    Composite type = types.type(label);
    Set<Composite> within = TableForms.reachable(types, label);
    boolean hasRecord = within.stream().anyMatch(it -> it.kind.equals("record"));
    isCut |= hasRecord && path.depthLeft == 0;
    Kind kind = type == null || !hasRecord || path.depthLeft <= 0 ? Kind.WHOLE : kindOf(type);
    int position = parts.size();
    String form = kind == Kind.WHOLE ? Integer.toString(TableForms.formOf(within)) : kind.name();
    CRC32C id = new CRC32C();
    id.update((path.text + " " + form).getBytes(UTF_8));
    parts.add(new Part((int) id.getValue(), path.shown));
    List<Node> children =
        type == null || kind == Kind.WHOLE ? List.of() : addChildren(type, kind, path);
    return new Node(kind, position, name.getBytes(UTF_8), absent, children.toArray(Node[]::new));
  }

  private static Kind kindOf(Composite type) {
    return switch (type.kind) {
      case "record" -> Kind.RECORD;
      case "sealed" -> Kind.VARIANT;
      case "list" -> Kind.LIST;
      case "map" -> Kind.MAP;
      default -> Kind.WHOLE;
    };
  }

  private List<Node> addChildren(Composite type, Kind kind, Path path) {
    List<Node> children = new ArrayList<>();
    if (kind == Kind.LIST || kind == Kind.MAP) {
      String key = type.parts.getOrDefault("element", TypeGraph.ANY);
      Composite keyType = types.type(key);
      // The bytes of the keys decide the order of a set, and tell the entries of a map apart.
      boolean isKey = keyType != null && keyType.isInKey;
      int form = isKey ? TableForms.formOf(TableForms.reachable(types, key)) : 0;
      children.add(add(type.parts.getOrDefault("value", key), path.to("*" + form, ""), "", null));
      return children;
    }
    type.parts.forEach(
        (name, label) -> {
          if (kind == Kind.VARIANT) {
            Path variant = path.to("=" + name, type.parts.size() > 1 ? name : "");
            children.add(add(label, variant, name, null));
          } else if (!TableForms.isRemoved(type, name)) {
            children.add(addComponent(type, name, label, path));
          }
        });
    children.sort(AS_STORED);
    return children;
  }

  /** A default value counts as if it were stored, so a component may get one. */
  private Node addComponent(Composite record, String name, String label, Path ofRecord) {
    String hex = record.defaults().get(name);
    String mark = TypeGraph.EMPTY.equals(record.absences.get(name)) ? "+" : ".";
    Path path = ofRecord.to(mark + name, name).deeper();
    if (TableForms.reachable(types, label).contains(record)) { // No depth would be enough.
      path = new Path(path.text, path.shown, -1);
    }
    return add(label, path, name, hex == null ? null : HexFormat.of().parseHex(hex));
  }
}
