package io.moorage.cli.client;

import io.moorage.api.Blob;

/**
 * A part of a sandbox file.
 *
 * @param offset of the first byte; greater than the requested offset if that output was trimmed
 * @param size of the whole file
 */
public record FilePart(long offset, long size, Blob data) {}
