# A project that has Brokerscope as a sub-project, and builds the examples with it.
cmake_minimum_required(VERSION 4.4)
project(parent LANGUAGES CXX)
enable_testing()

set(brokerscope ${CMAKE_CURRENT_SOURCE_DIR}/../../..)
add_subdirectory(${brokerscope} brokerscope)
add_subdirectory(${brokerscope}/examples examples)
