# All of it comes from the folder that build-image.sh assembled: no other image is needed, and nothing is downloaded.
FROM scratch
COPY rootfs/ /
ENV PATH=/usr/local/bin:/usr/bin:/bin LANG=C.UTF-8 HOME=/root
# A class path of jars alone and no flag that a JVM of 21 does not know.
ENTRYPOINT ["/opt/moorage/runtime/bin/java", "-XX:+UseSerialGC", "-Xms32m", "-XX:MaxRAMPercentage=50", "-XX:+UseCompressedOops", "-XX:+ExitOnOutOfMemoryError", "-Dmoorage.home=/opt/moorage", "-jar", "/opt/moorage/moor.jar"]
CMD ["help"]
