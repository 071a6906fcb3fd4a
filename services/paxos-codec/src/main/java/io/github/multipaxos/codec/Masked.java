package io.github.multipaxos.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hides a component of a row wherever a running member shows rows: in {@code paxos get} and {@code
 * paxos scan}, in the browser for tables, and on the paths below {@code /tables}.
 *
 * <pre>{@code
 * record ApiKey(String label, @Masked String secret) {}
 * }</pre>
 *
 * <p>Every format has the text {@code ***} in its place, also if it is empty or null. The record
 * may lie at any depth of a row. The annotation is not stored, so any release may add or remove it.
 * Each member masks what its own release declares.
 *
 * <p><b>It is no encryption. Backups, snapshots and the log keep the value</b>, and {@code paxos
 * export} and {@code paxos log dump} print it. The results of your commands and queries have it
 * too, also over HTTP, and so does the {@code toString()} of the record unless you override that.
 * The sizes of tables, indexes and pages still count it. Texts of the status that may quote an
 * exception of your code are withheld from the read password, but not from the full one.
 *
 * <ul>
 *   <li>A key of a table or of deadlines is always shown, so a machine with a masked component in
 *       such a key does not start. Use an id or a hash of the secret as the key.
 *   <li>A member scans and counts through an index of such rows only if that is made of components
 *       that are shown: the function returns one of the row's own components, or a record of such
 *       components. It refuses an index that computes its values or leaves rows out, because it
 *       cannot tell what the function reads. It decides by all rows that it has indexed since its
 *       start. Your own code uses all indexes as before.
 *   <li>If a {@link Converter} stores a class that has a masked field, all that it stores is
 *       hidden.
 *   <li>On a component of the state itself, it hides that whole table or cell, with its keys.
 *   <li>While a migration moves a secret to another component or table, mask the old place too.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface Masked {}
