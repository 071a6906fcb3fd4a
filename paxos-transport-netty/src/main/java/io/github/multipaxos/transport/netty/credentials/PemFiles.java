package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.nio.file.Path;

/**
 * The PEM files that hold a node's TLS credentials. One file may serve several purposes.
 *
 * @param certificateChain the certificate and its intermediate certificates, in any order
 * @param privateKey the private key of the certificate: PKCS #8, PKCS #1 or SEC 1, not encrypted
 * @param authorities the certificates of all trusted CAs
 */
public record PemFiles(Path certificateChain, Path privateKey, Path authorities)
    implements KeyFiles {}
