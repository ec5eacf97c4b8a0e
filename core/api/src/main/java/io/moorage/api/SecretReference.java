package io.moorage.api;

import java.util.Optional;

/** The name of a secret, and of one entry if the secret has several. It never contains the value. */
public record SecretReference(String name, Optional<String> key) {}
