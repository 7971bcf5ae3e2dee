# The programs of docs/development/library.md, as a project of their own.
cmake_minimum_required(VERSION 4.4)
project(brokerscope_examples LANGUAGES CXX)

if(NOT TARGET Brokerscope::core)
  find_package(Brokerscope 0.3 REQUIRED)
endif()

add_executable(decode_frame decode_frame.cpp)
target_link_libraries(decode_frame PRIVATE Brokerscope::core)

add_executable(print_findings print_findings.cpp)
target_link_libraries(print_findings PRIVATE Brokerscope::core)

if(TARGET Brokerscope::live)
  add_executable(send_request send_request.cpp)
  target_link_libraries(send_request PRIVATE Brokerscope::live)
endif()
