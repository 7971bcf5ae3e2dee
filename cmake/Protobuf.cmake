# brokerscope::protobuf. From release 22 on only its own CMake package knows the Abseil libraries that it needs. Debian
# has no such package; there the static library is taken, which starts 1.4 ms sooner. A parent project gets the
# shared one, which it may link too.
find_package(Protobuf CONFIG QUIET)
if(Protobuf_FOUND)
  add_library(brokerscope::protobuf INTERFACE IMPORTED)
  target_link_libraries(brokerscope::protobuf INTERFACE protobuf::libprotobuf)
elseif(PROJECT_IS_TOP_LEVEL)
  brokerscope_find(protobuf google/protobuf/compiler/parser.h libprotobuf.a protobuf REQUIRED)
else()
  brokerscope_find(protobuf google/protobuf/compiler/parser.h protobuf REQUIRED)
endif()
