# Debian's policy wants the manual pages and the changelog compressed. CPack runs this on the staged files of the .deb.
set(share ${CPACK_TEMPORARY_DIRECTORY}/usr/share)
file(COPY_FILE ${share}/doc/brokerscope/CHANGELOG.md ${share}/doc/brokerscope/changelog)
file(GLOB pages ${share}/man/man1/*.1)
execute_process(COMMAND gzip -9n ${pages} ${share}/doc/brokerscope/changelog COMMAND_ERROR_IS_FATAL ANY)
