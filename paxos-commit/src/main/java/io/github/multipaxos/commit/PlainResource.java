package io.github.multipaxos.commit;

import java.util.Objects;
import java.util.function.Supplier;
import javax.transaction.xa.XAResource;

/** A resource of which only its {@link XAResource} is known, so that its name is its identity. */
final class PlainResource implements Resource {

  private final String name;
  private final String identity;
  private final Supplier<? extends XAResource> supplier;

  private record PlainLink(XAResource xa, String identity) implements Link {
    @Override
    public boolean needsProofOfPrepare() {
      return xa.getClass().getName().startsWith("org.postgresql.");
    }
  }

  PlainResource(String name, Supplier<? extends XAResource> supplier) {
    this.name = name;
    this.identity = Link.identityOf("name " + name);
    this.supplier = supplier;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Link take() {
    return new PlainLink(
        Objects.requireNonNull(supplier.get(), "the supplier returned null"), identity);
  }
}
