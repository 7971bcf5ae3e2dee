# The compression libraries, shared or static as the system has them: brokerscope::zstd, ::lz4, ::xxhash, ::snappy and ::archive.
# Their own CMake packages name the targets differently everywhere.
find_package(ZLIB REQUIRED)
find_package(LibArchive 3.4 REQUIRED)

# brokerscope_find(<name> <header> [<library name>...] [REQUIRED]). Without a library name it is header-only.
function(brokerscope_find name header)
  cmake_parse_arguments(arg "REQUIRED" "" "" ${ARGN})
  find_path(BROKERSCOPE_${name}_INCLUDE_DIR ${header} PATH_SUFFIXES ${name})
  if(arg_UNPARSED_ARGUMENTS)
    find_library(BROKERSCOPE_${name}_LIBRARY NAMES ${arg_UNPARSED_ARGUMENTS})
  endif()
  add_library(brokerscope::${name} INTERFACE IMPORTED)
  if(BROKERSCOPE_${name}_INCLUDE_DIR AND (BROKERSCOPE_${name}_LIBRARY OR NOT arg_UNPARSED_ARGUMENTS))
    target_include_directories(brokerscope::${name} INTERFACE ${BROKERSCOPE_${name}_INCLUDE_DIR})
    target_link_libraries(brokerscope::${name} INTERFACE ${BROKERSCOPE_${name}_LIBRARY})
  elseif(arg_REQUIRED)
    message(FATAL_ERROR "${name} is missing (${header}); docs/development/building.md lists the packages.")
  endif()
endfunction()

brokerscope_find(zstd zstd.h zstd zstd_static REQUIRED)
brokerscope_find(snappy snappy.h snappy REQUIRED)
brokerscope_find(lz4 lz4frame.h lz4 REQUIRED)
brokerscope_find(xxhash xxhash.h REQUIRED)

add_library(brokerscope::archive INTERFACE IMPORTED)
target_link_libraries(brokerscope::archive INTERFACE LibArchive::LibArchive)
# A static libarchive does not bring its codecs along.
if(LibArchive_LIBRARY MATCHES "\\.a$" AND NOT LibArchive_LIBRARY MATCHES "\\.dll\\.a$")
  brokerscope_find(lzma lzma.h lzma)
  brokerscope_find(bz2 bzlib.h bz2)
  target_compile_definitions(brokerscope::archive INTERFACE LIBARCHIVE_STATIC)
  target_link_libraries(brokerscope::archive INTERFACE brokerscope::zstd brokerscope::lz4 brokerscope::lzma brokerscope::bz2 ZLIB::ZLIB)
endif()
