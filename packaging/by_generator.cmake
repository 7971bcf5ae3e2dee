# CPack reads this once for each generator. Only the .deb leaves the libraries to the system.
if(CPACK_GENERATOR STREQUAL "DEB")
  set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/linux/compress_documents.cmake)
else()
  list(APPEND CPACK_INSTALL_CMAKE_PROJECTS ${CPACK_BROKERSCOPE_BINARY_DIR} brokerscope bundled /)
endif()
