package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;

/** Adds an amount to an account. */
record Change(String account, long amount) {

  static final Codec<Change> CODEC =
      Codec.of(
          it -> Codec.strings().encode(it.amount + " " + it.account),
          bytes -> {
            String text = Codec.strings().decode(bytes);
            int space = text.indexOf(' ');
            return new Change(text.substring(space + 1), Long.parseLong(text.substring(0, space)));
          });
}
