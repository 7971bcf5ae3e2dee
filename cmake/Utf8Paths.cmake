# Before GCC 12.3, std::filesystem::path on Windows widens a std::string byte by byte, so no path outside ASCII is found. For such a
# compiler this puts a corrected copy of the header first on the include path: UTF-8, and the old conversion for what is not UTF-8.
find_file(BROKERSCOPE_FS_PATH_HEADER bits/fs_path.h PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} NO_DEFAULT_PATH
          NO_CMAKE_FIND_ROOT_PATH REQUIRED)
block()
  file(READ ${BROKERSCOPE_FS_PATH_HEADER} header)
  set(bytewise "struct _UCvt : std::codecvt<wchar_t, char, std::mbstate_t>")
  set(utf8 "std::codecvt_utf8_utf16<wchar_t> __utf8; if (__str_codecvt_in_all(__f, __l, __wstr, __utf8)) return __wstr;")
  string(REPLACE "${bytewise}" "${utf8} ${bytewise}" corrected "${header}")
  if(NOT corrected STREQUAL header)
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/utf8_paths/bits/fs_path.h CONTENT "@corrected@" @ONLY)
    target_include_directories(brokerscope_config SYSTEM INTERFACE ${PROJECT_BINARY_DIR}/utf8_paths)
  endif()
endblock()
