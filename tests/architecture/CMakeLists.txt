# They read the sources, which are the same for every build.
if(BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)

# Rules that hold for the sources wherever they are built: include directions, links, sizes, form, the file map, forbidden habits.
foreach(check includes folders links sizes split_classes format file_map habits analysis own_reads hidden_names schemas_text)
  add_test(NAME ${preset}/architecture:${check}
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_sources.py ${check} ${CMAKE_SOURCE_DIR})
endforeach()
add_test(NAME ${preset}/architecture:fmt_headers COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/fmt_headers.py ${CMAKE_SOURCE_DIR})
add_test(NAME ${preset}/architecture:manual_links COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/manual_links.py)
set_tests_properties(${preset}/architecture:format PROPERTIES LABELS lint)
# The rules themselves: each must find the fault that was made for it.
add_test(NAME ${preset}/architecture:self_test COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/self_test.py)
