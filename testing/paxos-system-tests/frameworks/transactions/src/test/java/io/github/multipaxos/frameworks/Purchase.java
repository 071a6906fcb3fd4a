package io.github.multipaxos.frameworks;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** Hibernate suspends the transaction to draw an id from a table. */
@Entity
class Purchase {

  @Id
  @GeneratedValue(strategy = GenerationType.TABLE)
  Long id;

  @Column(unique = true)
  String item;

  Purchase() {}

  Purchase(String item) {
    this.item = item;
  }
}
