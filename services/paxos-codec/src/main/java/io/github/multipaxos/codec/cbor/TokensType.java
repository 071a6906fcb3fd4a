package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Tokens;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** {@link Tokens}, stored as the last token. */
final class TokensType implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    Long last = ((Tokens) value).last();
    path.useValue(last);
    return last;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    out.writeInteger((Long) captured);
  }

  @Override
  public Object read(CborReader in) {
    return of(in.readInteger());
  }

  static Tokens of(long lastToken) {
    byte[] last = ByteBuffer.allocate(Long.BYTES).putLong(lastToken).array();
    Tokens tokens = new Tokens();
    try {
      tokens.restore(new ByteArrayInputStream(last));
    } catch (IOException e) {
      throw new IllegalStateException("the snapshot of tokens is one long", e);
    }
    return tokens;
  }

  @Override
  public Object empty() {
    return new Tokens();
  }

  /** In the names of a state, only a removed component may stand for every value. */
  @Override
  public String form() {
    return "Tokens";
  }

  @Override
  public String describe(TypeNames names) {
    return names.isState() ? TypeNames.SCALAR + "Long" : TypeNames.ANY;
  }

  @Override
  public boolean isLeaf() {
    return true;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return new JsonConverted(
        "Tokens",
        JsonScalar.of(Long.class, shapes),
        (tokens, path) -> ((Tokens) tokens).last(),
        (last, path) -> of((Long) last));
  }
}
