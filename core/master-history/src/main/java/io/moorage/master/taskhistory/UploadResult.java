package io.moorage.master.taskhistory;

/** How the upload of a task ended, and the size of its files in the archive. */
public record UploadResult(UploadState state, long bytes) {}
