# The input code of bscope, for builds without it: Qt is not available for every standard library.
if(NOT BROKERSCOPE_QT)
  brokerscope_test(FOLDER standard_input LINKS core_base)
  target_sources(standard_input PRIVATE ${CMAKE_SOURCE_DIR}/app/cli/messages/line_reader.cpp
                                        ${CMAKE_SOURCE_DIR}/app/cli/streams/input_buffer.cpp
                                        ${CMAKE_SOURCE_DIR}/app/cli/streams/interruption.cpp
                                        ${CMAKE_SOURCE_DIR}/app/cli/streams/standard_output.cpp)
endif()
