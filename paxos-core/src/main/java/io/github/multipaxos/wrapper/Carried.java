package io.github.multipaxos.wrapper;

import org.jspecify.annotations.Nullable;

/** A reply that only adds to the application's result, and has the hash of that (rule SV4). */
public interface Carried {

  @Nullable Object value();
}
