package io.github.multipaxos.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Optional;

/** The layers, lowest first, with the layers that each may use besides itself. */
enum Layer {
  COLLECTION("collection"),
  MODEL("model", "collection"),
  MESSAGE("message", "model", "collection", "encoding"),
  RECORD("record", "model", "collection", "encoding"),
  /** The bytes of messages and records, which convert themselves through this layer. */
  ENCODING("encoding", "model", "message", "record"),
  PROTOCOL("protocol", "model", "message", "record", "collection"),
  SPI("spi", "model", "message", "record"),
  LOGGING("logging"),
  CONCURRENT("concurrent", "logging"),
  FAILURE("failure"),
  PARSE("text.parse", "failure"),
  TEXT("text", "text.parse", "failure", "logging"),
  DEVELOPMENT_SETTINGS("text.development", "text", "text.parse"),
  UNUSED_SETTINGS("text.unused", "text"),
  /** The files in snapshots. */
  FILES("files", "model", "spi"),
  /** The API for applications: the root package, except for the entry class. */
  API("", "model", "spi", "text", "text.parse", "files", "failure"),
  /** Feeds, which a state machine fills and the node drives. */
  WATCH("watch", "", "failure", "logging"),
  /** Runs the tasks of leaders. */
  TASK("task", "", "logging"),
  /** What the node knows of the library's own wrappers of state machines. */
  WRAPPER("wrapper", "", "task", "failure", "watch", "model"),
  /** The only layer that runs threads of the library. */
  NODE(
      "node",
      "failure",
      "wrapper",
      "watch",
      "task",
      "retry",
      "collection",
      "model",
      "message",
      "record",
      "protocol",
      "spi",
      "logging",
      "concurrent",
      "files",
      ""),
  /** The entry interface and its implementation, which start the node layer. */
  DOOR(
      "PaxosNode",
      "model",
      "spi",
      "",
      "node",
      "session",
      "text",
      "text.parse",
      "text.development",
      "text.unused",
      "watch",
      "wrapper"),
  /** Repeats calls of the API. */
  RETRY("retry", "", "task"),
  /** Built on the API, like any application. */
  REGISTER("register", "model", "spi", "", "PaxosNode", "retry"),
  /**
   * A decorator of the state machine. The node layer does not use it, and it does not use the node
   * layer.
   */
  SESSION("session", "model", "", "text", "logging", "retry", "wrapper", "failure");

  private final String name;
  private final List<String> visible;

  Layer(String name, String... visible) {
    this.name = name;
    this.visible = List.of(visible);
  }

  /** Returns the layer of a class, if the class is below the given root package and in a layer. */
  static Optional<Layer> of(JavaClass type, String root) {
    String outermost = type.getName().replaceFirst("\\$.*", "");
    if (outermost.equals(root + "." + DOOR.name)
        || MainClasses.isWithin(type, root, "node.handle")) {
      return Optional.of(DOOR);
    }
    for (Layer layer : List.of(PROTOCOL, NODE)) { // the layers that have subpackages
      if (MainClasses.isWithin(type, root, layer.name)) {
        return Optional.of(layer);
      }
    }
    for (Layer layer : values()) {
      String packageName = layer.name.isEmpty() ? root : root + "." + layer.name;
      if (type.getPackageName().equals(packageName)) {
        return Optional.of(layer);
      }
    }
    return Optional.empty();
  }

  boolean sees(Layer other) {
    return other == this || visible.contains(other.name);
  }

  /** Returns whether this layer may use a class from outside the library. */
  boolean sees(String outside) {
    return outside.startsWith("java.")
        || outside.startsWith("org.jspecify.")
        || (this == NODE || this == TEXT || this == LOGGING || this == TASK || this == CONCURRENT)
            && outside.startsWith("org.slf4j.")
        || this == NODE && outside.startsWith("jdk.jfr.");
  }
}
