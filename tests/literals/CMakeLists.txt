# What "Copy as" writes is compiled and run in each language.
if(BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)

add_executable(write_literals write_literals.cpp)
brokerscope_program(write_literals)
target_link_libraries(write_literals PRIVATE core_text brokerscope_config brokerscope_unoptimized)

foreach(language go java python rust c)
  add_test(NAME ${preset}/literals:${language}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/compile_test.py $<TARGET_FILE:write_literals> ${language})
  set_tests_properties(${preset}/literals:${language} PROPERTIES TIMEOUT 300)
endforeach()
# Only the full run installs these compilers.
set_tests_properties(${preset}/literals:go ${preset}/literals:rust PROPERTIES LABELS full)
