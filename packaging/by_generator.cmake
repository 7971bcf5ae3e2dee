# CPack reads this once for each generator. Only the .deb leaves the libraries to the system.
if(NOT CPACK_GENERATOR STREQUAL "DEB")
  list(APPEND CPACK_INSTALL_CMAKE_PROJECTS ${CPACK_BROKERSCOPE_BINARY_DIR} brokerscope bundled /)
endif()
