package io.github.multipaxos.codec.cbor;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a collection has elements of its own, or shows those of another one. A restored
 * state has no such links. An instance serves one pass over a state.
 */
final class Views {

  /** How a collection gets its elements. */
  enum Form {
    /** It has them, and they never change, as in {@code List.of} or {@code emptyMap}. */
    VALUE,
    /** It passes all calls on to another collection, except changes. */
    READ_ONLY_WRAPPER,
    /** It passes all calls on to another collection. */
    WRAPPER,
    /** It is a part of another collection, such as its keys or a range. */
    VIEW,
    OTHER;

    boolean isReadOnly() {
      return this == VALUE || this == READ_ONLY_WRAPPER;
    }
  }

  private static final Form[] FORMS = Form.values();

  /** A constant that a class of the JDK refers to would keep the library's class loader. */
  private static final ClassValue<Integer> PLACES =
      new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
          return List.of(FORMS).indexOf(formOfClass(type));
        }
      };

  private @Nullable Inspector reused;
  private boolean hasSeenWritable;

  static Form formOf(Object collection) {
    return FORMS[PLACES.get(collection.getClass())];
  }

  private static Form formOfClass(Class<?> type) {
    Class<?> host = type.getNestHost();
    if (host == List.of().getClass().getNestHost()) {
      return Form.VALUE;
    } else if (host != Collections.class) {
      return host != type && isCollection(host) ? Form.VIEW : Form.OTHER;
    } else if (Collections.unmodifiableMap(Map.of()).getClass().isAssignableFrom(type)
        || Collections.unmodifiableCollection(List.of()).getClass().isAssignableFrom(type)) {
      return Form.READ_ONLY_WRAPPER;
    }
    boolean wraps =
        ConverterCopies.fieldsOf(type).stream()
            .anyMatch(it -> isCollection(it.getType()) && !Modifier.isTransient(it.getModifiers()));
    return wraps ? Form.WRAPPER : Form.VALUE;
  }

  private static boolean isCollection(Class<?> type) {
    return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
  }

  private static boolean isWrapper(Object value) {
    Form form = formOf(value);
    return value instanceof Serializable
        && (form == Form.WRAPPER || form == Form.READ_ONLY_WRAPPER);
  }

  /** Returns the collection behind the wrappers of {@code Collections}, or else the given one. */
  Object unwrapped(Object collection) {
    List<Object> layers = layersOf(collection);
    return layers.isEmpty() ? collection : layers.get(layers.size() - 1);
  }

  /** Returns a wrapper and all that is behind it, from the outside in; nothing if it is none. */
  List<Object> layersOf(Object collection) {
    if (!isWrapper(collection)) {
      return List.of();
    }
    try {
      reused = reused == null ? new Inspector() : reused;
      List<Object> layers = reused.layersOf(collection);
      // A stream shows each object only once, but a new stream for each wrapper would be slow.
      // Read-only wrappers of one collection need no second look.
      hasSeenWritable |= !formOf(collection).isReadOnly();
      return !reused.isAtEnd && hasSeenWritable ? new Inspector().layersOf(collection) : layers;
    } catch (IOException e) {
      throw new UncheckedIOException("a wrapper of the JDK cannot be serialized", e);
    }
  }

  /** Serializes wrappers and nothing else, because no method shows what they wrap. */
  private static final class Inspector extends ObjectOutputStream {
    private List<Object> layers = new ArrayList<>();
    private boolean isAtEnd;

    Inspector() throws IOException {
      super(OutputStream.nullOutputStream());
      enableReplaceObject(true);
    }

    List<Object> layersOf(Object wrapper) throws IOException {
      layers = new ArrayList<>();
      isAtEnd = false;
      writeObject(wrapper);
      return layers;
    }

    @Override
    protected @Nullable Object replaceObject(Object part) {
      if (!isAtEnd && isCollection(part.getClass())) {
        layers.add(part);
        isAtEnd = !isWrapper(part);
      }
      return isWrapper(part) ? part : null;
    }
  }
}
