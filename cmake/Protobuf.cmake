# brokerscope::protobuf. From release 22 on only its own CMake package knows the Abseil libraries that it needs. Debian
# has no such package; there the static library is taken, which starts 1.4 ms sooner.
find_package(Protobuf CONFIG QUIET)
if(Protobuf_FOUND)
  add_library(brokerscope::protobuf INTERFACE IMPORTED)
  target_link_libraries(brokerscope::protobuf INTERFACE protobuf::libprotobuf)
else()
  brokerscope_find(protobuf google/protobuf/compiler/parser.h libprotobuf.a protobuf REQUIRED)
endif()
