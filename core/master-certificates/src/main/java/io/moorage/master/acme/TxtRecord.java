package io.moorage.master.acme;

/**
 * The record that answers a DNS challenge.
 *
 * @param name with a final dot, and after any CNAME
 */
public record TxtRecord(String name, String value) {}
