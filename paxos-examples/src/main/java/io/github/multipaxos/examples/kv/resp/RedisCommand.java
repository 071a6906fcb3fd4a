package io.github.multipaxos.examples.kv.resp;

/**
 * A command of the Redis protocol.
 *
 * @param name the name in lower case
 * @param arity the number of words of a request, including the name; if negative, the minimum
 * @param keys the positions of the keys in a request
 * @param effect the kind of state that the command reads or changes
 * @param parser converts a request into an action
 */
record RedisCommand(String name, int arity, Keys keys, Effect effect, Parser parser) {

  /** Converts a request that has a valid number of words into an action. */
  @FunctionalInterface
  interface Parser {
    RequestAction parse(Arguments arguments, ClientState client) throws BadRequestException;
  }

  /** The kind of state that a command reads or changes. */
  enum Effect {
    /** Reads the store. */
    READ,
    /** Changes the store. */
    WRITE,
    /** Neither reads nor changes any state. */
    NONE,
    /** Concerns the connection or the server. */
    ADMIN,
    /** Is executed immediately even between {@code MULTI} and {@code EXEC}. */
    CONTROL
  }

  /** The positions of the keys in a request, as reported by {@code COMMAND INFO}. */
  enum Keys {
    /** No argument is a key. */
    NONE(0, 0, 0),
    /** The first argument is a key. */
    FIRST(1, 1, 1),
    /** Every argument is a key. */
    ALL(1, -1, 1),
    /** Every other argument is a key, starting with the first. */
    ALTERNATE(1, -1, 2);

    private final int first;
    private final int through;
    private final int step;

    Keys(int first, int through, int step) {
      this.first = first;
      this.through = through;
      this.step = step;
    }

    int first() {
      return first;
    }

    int through() {
      return through;
    }

    int step() {
      return step;
    }
  }

  /** Returns whether a request has a valid number of words. */
  boolean accepts(Arguments arguments) {
    return arity >= 0 ? arguments.size() == arity : arguments.size() >= -arity;
  }

  RequestAction parse(Arguments arguments, ClientState client) throws BadRequestException {
    if (!accepts(arguments)) {
      throw wrongNumber(name);
    }
    return parser.parse(arguments, client);
  }

  static BadRequestException wrongNumber(String name) {
    return BadRequestException.deferred("ERR wrong number of arguments for '" + name + "' command");
  }
}
