package io.github.multipaxos.parity;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Lob;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.util.ArrayList;
import java.util.List;

/** An entity with a version, a lazy collection, a large object and a listener. */
@Entity
class Invoice {

  static volatile Runnable onUpdate = () -> {};

  @Id Long id;
  boolean paid;
  @Version Integer version;
  @Lob String letter;

  @ElementCollection
  @CollectionTable(name = "line", joinColumns = @JoinColumn(name = "invoice"))
  @Column(name = "item")
  List<String> lines = new ArrayList<>();

  Invoice() {}

  Invoice(long id) {
    this.id = id;
  }

  @PreUpdate
  void audit() {
    onUpdate.run();
  }

  @Entity(name = "by_identity")
  static class ByIdentity {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;
  }

  @Entity(name = "by_sequence")
  static class BySequence {
    @Id
    @GeneratedValue(strategy = GenerationType.SEQUENCE)
    Long id;
  }

  @Entity(name = "by_table")
  static class ByTable {
    @Id
    @GeneratedValue(strategy = GenerationType.TABLE)
    Long id;
  }
}
